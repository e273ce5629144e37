"""Let the kernel compute the checksums of packets that an interface sends, like ethtool -K INTERFACE tx off.

usage: checksums.py INTERFACE [offload]          offload: leave them to the interface again
"""

import array
import fcntl
import socket
import struct
import sys

SIOCETHTOOL, ETHTOOL_STXCSUM = 0x8946, 0x17

setting = array.array("B", struct.pack("II", ETHTOOL_STXCSUM, bool(sys.argv[2:])))
with socket.socket() as any_socket:
    fcntl.ioctl(any_socket, SIOCETHTOOL, struct.pack("16sP", sys.argv[1].encode(), setting.buffer_info()[0]))
