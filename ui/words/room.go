package words

// roomWording has the sentences about votes at meetings.
var roomWording = wording{}
