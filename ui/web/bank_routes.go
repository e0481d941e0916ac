package web

// bankSection has the pages for bank and cash accounts.
var bankSection = section{}
