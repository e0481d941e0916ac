package web

// pollSection has the pages for polls.
var pollSection = section{}
