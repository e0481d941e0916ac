package web

// reminderSection declares the pages for reminders outside the app.
var reminderSection = section{}
