package web

// joiningSection has the pages for agreements, admission and suspension.
var joiningSection = section{}
