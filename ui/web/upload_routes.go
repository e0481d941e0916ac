package web

// uploadSection has the pages for price list imports.
var uploadSection = section{}
