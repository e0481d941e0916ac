package words

// classWording has the sentences about classes of member.
var classWording = wording{}
