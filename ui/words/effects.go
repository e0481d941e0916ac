package words

// Effects lists the text syntax of the effects of rules version 1.
//
// Deprecated: Use wish.EffectKinds, which lists every effect that the program knows.
const Effects = `members:NAME,NAME          make guests members
office:NAME,OFFICE         assign a role: sponsor (membership admin), treasurer or moderator
office:NAME,-OFFICE        remove a role
expel:NAME                 expel a member
readmit:NAME               lift an expulsion, so that the person can rejoin with an invitation
archive:NAME               make a guest an archive, which only stores and shares records
rules:VERSION              upgrade the co-op's rules to a later version
rest:NAME                  mark a member inactive
recover:NAME,CARD          restore a member's access (CARD is the verification code with
                           hyphens between its words; see coop member waiting)
credit-limit:NAME,AMOUNT UNIT
                           change a credit limit
budget:NAME,AMOUNT UNIT,FOR[,PARTS,DAYS]
                           approve a budget: the treasury may pay NAME as needed, or in PARTS
                           instalments DAYS apart; FOR is the purpose and may contain commas
budget-end:PROPOSAL[,LINE]
                           end a budget that PROPOSAL approved
erase:ID                   erase a listing, comment or attachment, whoever wrote it
bylaw:CLAUSE=VALUE         change a bylaw, such as quorum=40 or credit-limit/hour=80
tellers:NAME,NAME          choose who confirms payments and votes, as NAME or NAME/DEVICE`
