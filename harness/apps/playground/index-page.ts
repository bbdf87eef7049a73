/** What a web server shows for the built folder itself. It leads on to the course, and keeps a link's part after `#`. */
export const INDEX_PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8" />
<title>Patterns of Distributed Systems: the kata</title>
<script>location.replace('playground.html' + location.hash);</script>
<a href="playground.html">Open the course</a>
</html>
`;
