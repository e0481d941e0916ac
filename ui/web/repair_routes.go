package web

// repairSection has the pages for damaged data.
var repairSection = section{}
