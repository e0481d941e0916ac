package web

// fundSection has the pages for funds and expenses.
var fundSection = section{}
