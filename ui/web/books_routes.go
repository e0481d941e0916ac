package web

// booksSection has the pages for levies, periods and shares.
var booksSection = section{}
