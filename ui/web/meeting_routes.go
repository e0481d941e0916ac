package web

// meetingSection has the pages for meetings.
var meetingSection = section{}
