/** Leads to the home page of a site. */
export function HomeLink() {
  return (
    <a class="home" href="index.html">
      ‹ Home
    </a>
  );
}
