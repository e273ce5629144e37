
// Filters the workloads. The page is complete without this script.
const search = document.getElementById("search");
if (search) {
  const [input, output] = search.querySelectorAll("input, output");
  const OPEN = 300; // more matches stay folded, because a browser needs seconds for thousands of rows
  let subnets;

  const wordsOf = (element) => {
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    let words = "";
    while (texts.nextNode()) words += ` ${texts.currentNode.data}`;
    return `${words} `.toLowerCase();
  };

  input.addEventListener("input", () => {
    subnets ??= [...document.querySelectorAll("#workloads > details")].map((panel) => {
      const name = wordsOf(panel.querySelector("strong"));
      return { panel, open: panel.open, rows: [...panel.querySelectorAll("tbody tr")].map((row) => [row, name + wordsOf(row)]) };
    });
    const wanted = input.value.toLowerCase().split(/\s+/).filter(Boolean);
    let found = 0;
    for (const { panel, open, rows } of subnets) {
      const before = found;
      for (const [row, words] of rows) {
        row.hidden = !wanted.every((word) => words.includes(word));
        found += !row.hidden;
      }
      panel.hidden = found === before;
      panel.open = wanted.length ? found <= OPEN : open;
    }
    output.value = wanted.length ? `${found.toLocaleString("en")} found` : "";
  });
  search.hidden = false;

  // A link to a folded subnet opens it.
  document.addEventListener("click", ({ target }) => {
    if (target.hash?.startsWith("#workloads-")) Object.assign(document.querySelector(target.hash), { open: true, hidden: false });
  });
}
