package web

// shelfSection has the pages for the shop shelf.
var shelfSection = section{}
