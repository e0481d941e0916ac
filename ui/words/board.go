package words

// boardWording has the sentences about boards and committees.
var boardWording = wording{}
