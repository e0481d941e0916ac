package words

// helperWording has the sentences about acting for someone else.
var helperWording = wording{}
