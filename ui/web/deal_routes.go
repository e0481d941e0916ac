package web

// dealSection has the pages for deals.
var dealSection = section{}
