/* Print the addresses of a name in the order in which programs such as wget, curl and ssh try them. */
#include <netdb.h>
#include <stdio.h>

int main(int argc, char **argv)
{
    struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM};
    struct addrinfo *addresses;
    int error = getaddrinfo(argv[1], NULL, &hints, &addresses);

    if (error) {
        fprintf(stderr, "%s: %s\n", argv[1], gai_strerror(error));
        return 2;
    }
    for (struct addrinfo *address = addresses; address; address = address->ai_next) {
        char text[64];
        getnameinfo(address->ai_addr, address->ai_addrlen, text, sizeof text, NULL, 0, NI_NUMERICHOST);
        puts(text);
    }
    return 0;
}
