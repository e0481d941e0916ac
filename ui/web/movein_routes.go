package web

// moveinSection has the pages for imports from other programs.
var moveinSection = section{}
