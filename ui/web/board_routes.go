package web

// boardSection declares the pages for boards and committees.
var boardSection = section{}
