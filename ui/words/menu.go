package words

// menuWording has the sentences about the parts that a co-op uses.
var menuWording = wording{}
