package words

// reminderWording has the sentences about reminders outside the app.
var reminderWording = wording{}
