package words

// pollWording has the messages about polls.
var pollWording = wording{messages: Table{
	// Types of poll and their answers.
	"poll-type/simple":    {Text: "Yes or no", Hint: "Decide a question by majority."},
	"poll-type/consent":   {Text: "Consent", Hint: "Go ahead unless someone has a reasoned objection."},
	"poll-type/consensus": {Text: "Consensus", Hint: "Seek broad agreement, with the right to block."},
	"poll-type/gradients": {
		Text: "Gradients of agreement",
		Hint: "See how strongly people agree, from veto to endorsement.",
	},
	"poll-type/approve": {Text: "Approval", Hint: "Everyone picks all the options they can accept."},
	"poll-type/score":   {Text: "Score", Hint: "Everyone rates each option."},
	"poll-type/dot":     {Text: "Dot vote", Hint: "Set priorities by sharing out a fixed number of dots."},
	"poll-type/rank":    {Text: "Ranked choice", Hint: "Put options in order to find the best compromise."},
	"poll-type/elect":   {Text: "Election", Hint: "Elect people in proportion to their support."},
	"poll-type/time":    {Text: "Time poll", Hint: "Find the date that suits the most people."},
	"poll-type/check": {
		Text: "Sense check",
		Hint: "Find out what people think, without deciding anything.",
	},
	"poll-type/optin":    {Text: "Sign-up", Hint: "Ask who wants to take part."},
	"poll-type/draw":     {Text: "Draw", Hint: "Choose people fairly by lot."},
	"answer/yes":         {Text: "Yes"},
	"answer/no":          {Text: "No"},
	"answer/abstain":     {Text: "Abstain"},
	"answer/object":      {Text: "Object"},
	"answer/consent":     {Text: "Consent"},
	"answer/stand-aside": {Text: "Stand aside"},
	"answer/block":       {Text: "Block"},
	"answer/agree":       {Text: "Agree"},
	"answer/disagree":    {Text: "Disagree"},
	"answer/veto":        {Text: "Veto"},
	"answer/oppose":      {Text: "Oppose"},
	"answer/dislike":     {Text: "Dislike"},
	"answer/accept":      {Text: "Accept"},
	"answer/lean-yes":    {Text: "Lean yes"},
	"answer/support":     {Text: "Support"},
	"answer/endorse":     {Text: "Endorse"},
	"answer/if-need-be":  {Text: "If need be"},

	// How a poll is decided, and results that are not those of one count.
	"summary/consent": {Text: "It passes unless there is a reasoned objection from {0 member members}."},
	"summary/share": {
		Text: "It passes if {0}% of those who take a side are in favour. It can be blocked by {1 member members}.",
	},
	"summary/share-of-all": {
		Text: "It passes if {0}% of all members are in favour. It can be blocked by {1 member members}.",
	},
	"summary/approve":      {Text: "Choose every option that you can accept. The most approvals win."},
	"summary/approve-some": {Text: "Choose up to {0 option options}. The most approvals win."},
	"summary/score":        {Text: "Rate each option from 0 to {0}. The highest total wins."},
	"summary/dot":          {Text: "Share out up to {0 dot dots}. The highest total wins."},
	"summary/rank":         {Text: "Put the options in order. They are compared in pairs to find the winner."},
	"summary/elect": {
		Text: "Rank the candidates for {0 seat seats}. If your first choice does not need your vote or cannot " +
			"win, it goes to your next.",
	},
	"summary/time":         {Text: "Say when you can come. The time that suits the most people wins."},
	"summary/check":        {Text: "This only shows what people think. It decides nothing."},
	"summary/optin":        {Text: "Everyone who says yes is included."},
	"summary/optin-places": {Text: "It has {0 place places}, for the first to say yes."},
	"summary/draw":         {Text: "A lot chooses {0 person people} among those who say yes."},
	"summary/draw-all":     {Text: "A lot chooses {0 person people} among all members who do not say no."},
	"result/spoiled":       {Text: "No lot could be drawn, because the random number from {0} never arrived."},
	"result/counts-differ": {
		Text: "Nothing was decided, because the result is different when only the current members are counted.",
	},

	// Bylaws.
	"bylaws/voting": {Text: "Amendments, proxies and late votes"},
	"bylaw/grace-days": {
		Text: "Grace period for votes",
		Hint: "Days that voting stays open after the deadline, for votes that travel by USB drive.",
	},
	"bylaw/amend-days": {
		Text: "Time to vote again",
		Hint: "Days that voting stays open after an amendment is accepted.",
	},
	"bylaw/proxy-max": {
		Text: "Proxies per member",
		Hint: "How many others one member may vote for. 0 turns proxies off.",
	},
	"bylaw/poll-quorum":   {Text: "{0}: minimum turnout", Hint: "The share of members who must vote."},
	"bylaw/poll-share":    {Text: "{0}: support needed", Hint: "The share that must be in favour."},
	"bylaw/poll-of":       {Text: "{0}: support is measured against"},
	"bylaw/of-ballots":    {Text: "Votes, without abstentions"},
	"bylaw/of-electorate": {Text: "All members"},
	"bylaw/poll-blocks":   {Text: "{0}: objections that stop a proposal"},
	"bylaw/poll-silence": {
		Text: "{0}: silence counts as consent",
		Hint: "1 removes the minimum turnout, and such proposals cannot make automatic changes. 0 turns this off.",
	},
	"bylaw/poll-early": {
		Text: "{0}: when voting ends",
		Hint: "0 at the deadline, 1 once the remaining votes cannot change the result, 2 once everyone has voted.",
	},
	"bylaw/poll-extend": {
		Text: "{0}: extension",
		Hint: "Days that are added once if too few members have voted.",
	},
	"bylaw/poll-tie":  {Text: "{0}: if there is a tie"},
	"bylaw/tie-lot":   {Text: "Draw lots"},
	"bylaw/tie-again": {Text: "Hold a run-off"},
	"bylaw/tie-none":  {Text: "Choose none of the tied options"},

	// Opening and closing a poll.
	"poll/option":       {Text: "option {0}: {1}", Status: Usage},
	"poll/same-options": {Text: "options {0} and {1} are the same", Status: Usage},
	"poll/no-type": {
		Text:   "a poll with options needs a type",
		Hint:   "choose approve, score, dot, rank, elect or time",
		Status: Usage,
	},
	"poll/seats": {Text: "the number of seats must be 1 to {1}, not {0}", Status: Usage},
	"poll/advisory": {
		Text:   "a sense check cannot make changes",
		Hint:   "choose another type of poll",
		Status: Usage,
	},
	"poll/only-ordinary": {
		Text:   "a poll of type {0} cannot make a {1t} decision",
		Hint:   "use a yes/no, consent, consensus, gradients or approval poll",
		Status: Usage,
	},
	"poll/needs-simple": {
		Text:   "expelling, suspending or marking a member inactive needs a yes/no vote",
		Status: Usage,
	},
	"poll/silence-effects": {
		Text: "the bylaws count silence as consent, so a consent poll cannot make changes",
		Hint: "choose another type of poll",
	},
	"poll/candidate":    {Text: "{0} is not a full member"},
	"poll/no-meeting":   {Text: "meeting {0#} does not exist or is over", Status: NotFound},
	"poll/meeting-none": {Text: "no current meeting has an ID that starts with {0q}", Status: NotFound},
	"poll/not-simple":   {Text: "this poll has the type {0}, and the record is for a yes/no vote"},
	"poll/not-ranked": {
		Text:   "{0} is not an election or a ranked poll, so it has no BLT file",
		Status: Usage,
	},
	"poll/round":         {Text: "the record closes round {0} of a poll that is in round {1}"},
	"poll/no-commitment": {Text: "the teller closed the poll without committing to a random number"},
	"poll/no-nonce-due":  {Text: "the poll is not waiting for a random number from this device"},
	"poll/wrong-nonce": {
		Text: "the teller revealed a different random number from the one it committed to",
	},
	"option/empty":   {Text: "it needs a text, a time or a person", Status: Usage},
	"option/length":  {Text: "it can be at most {0} characters long", Status: Usage},
	"option/no-time": {Text: "it needs a date", Status: Usage},
	"option/period":  {Text: "the time is out of range, or does not end after it starts", Status: Usage},
	"option/time": {
		Text:   "{0q} is not a valid date or time",
		Hint:   "write it like 2027-01-14 or 2027-01-14 18:00-20:00",
		Status: Usage,
	},

	// Ballots.
	"choice/unknown": {Text: "there is no option {0q}", Hint: "the options are {1}", Status: Usage},
	"choice/several": {
		Text:   "{0q} matches several options",
		Hint:   "give the option's number, such as #{1}",
		Status: Usage,
	},
	"choice/twice":        {Text: "{0q} is on your ballot twice", Status: Usage},
	"choice/number":       {Text: "{0q} needs a whole number from 0 to {1}", Status: Usage},
	"choice/availability": {Text: "answer yes, if-need-be or no for {0}, not {1q}", Status: Usage},
	"choice/mixed-ranks": {
		Text:   "some of your choices have a rank and others do not",
		Hint:   "give each one a rank, or only list them in order",
		Status: Usage,
	},
	"vote/needs-reason": {
		Text:   "an objection, block or veto needs a reason",
		Hint:   "say what would have to change",
		Status: Usage,
	},
	"vote/revision": {Text: "the vote is on revision {0}, but the proposal is at revision {1}"},
	"vote/superseded": {
		Text: "the vote is on revision {0}, and its author has already voted on a later one",
	},
	"vote/amended": {
		Text: "the proposal was amended while you were voting",
		Hint: "read the new text, then vote again",
	},
	"vote/closed": {Text: "voting has closed, and the tellers are drawing lots"},

	// Amendments.
	"amend/none": {Text: "no amendment has an ID that starts with {0q}", Status: NotFound},
	"amend/old-proposal": {
		Text: "this proposal was opened before the rules were upgraded, so it cannot be amended",
	},
	"amend/not-motion": {Text: "only yes/no, consent, consensus and gradients polls can be amended"},
	"amend/closing": {
		Text: "the tellers have started to close voting, so the text can no longer change",
	},
	"amend/too-many": {
		Text: "the proposal has reached the limit of {0} amendments",
		Hint: "open a new proposal",
	},
	"amend/many-refused": {Text: "the proposal has reached the limit of {0} refused amendments"},
	"amend/many-open": {
		Text: "you already have {0} open amendments to this proposal",
		Hint: "wait until one is answered",
	},
	"amend/of-another": {Text: "only {0}, who made the proposal, can answer amendments to it"},
	"amend/accepted":   {Text: "the amendment has already been accepted"},
	"amend/answered":   {Text: "the amendment has already been answered"},
	"amend/revision": {
		Text: "the amendment changes revision {0}, but the proposal is now at revision {1}",
		Hint: "propose the change again for the current text",
	},
	"amend/earlier": {Text: "an amendment cannot bring the deadline forward"},
	"amend/no-change": {
		Text:   "an amendment needs a complete new text that differs from the current one",
		Status: Usage,
	},
	"amend/changed": {
		Text: "the amendment has changed since you read it",
		Hint: "read it again before you accept it",
	},
	"amend/not-refused": {Text: "only an amendment that was refused can get a vote of its own"},

	// Proxies.
	"proxy/off": {
		Text: "the bylaws do not allow proxies",
		Hint: "propose a change to the bylaw proxy-max",
	},
	"proxy/not-granted": {Text: "you have not chosen a proxy"},
	"proxy/not-member":  {Text: "{0} cannot vote, so cannot give or hold a proxy"},
	"proxy/self":        {Text: "you cannot be your own proxy", Status: Usage},
	"proxy/scope-over":  {Text: "that vote or meeting is over"},
	"proxy/not-here":    {Text: "proxies do not apply to {0}"},
	"proxy/too-many": {
		Text: "{0} already votes for {1 other others}, which is the limit",
		Hint: "choose someone else",
	},
	"proxy/two-scopes": {
		Text:   "a proxy can be limited to a proposal or to a meeting, but not both",
		Status: Usage,
	},

	// Elections.
	"election/type": {
		Text:   "a poll of type {0} cannot fill a role",
		Hint:   "choose elect, approve or draw",
		Status: Usage,
	},
	"election/one-role": {
		Text:   "an election fills one role, and a decision gives one mandate for each role",
		Status: Usage,
	},
	"election/nominations": {Text: "nominations must be a sign-up with no limit on places", Status: Usage},
	"election/no-nominations": {
		Text: "there are no nominations for {0t}",
		Hint: "ask members to stand as candidates first",
	},
	"election/nominations-open": {
		Text: "{0} is still open",
		Hint: "start the election once nominations have closed",
	},
	"election/no-nominees":      {Text: "{0} ended without any candidates", Hint: "ask for candidates again"},
	"election/held":             {Text: "there is already an election among these candidates: {0}"},
	"election/other-candidates": {Text: "the candidates must be exactly the members who stood in the nominations"},
	"election/no-mandate": {
		Text: "the role {0t} has powers, so an election needs a mandate from the members",
		Hint: "first propose to allow an election",
	},
	"election/convener":      {Text: "only {0} can start this election"},
	"election/other-mandate": {Text: "the election must have the role, type and number of seats of its mandate"},
	"election/winners-gone":  {Text: "none of the winners is still a member"},
	"election/until-alone":   {Text: "only an election to a role has a term", Status: Usage},
	"election/end-of-term": {
		Text:   "the term must end on a day in the future, not {0q}",
		Hint:   "write the day as YYYY-MM-DD",
		Status: Usage,
	},
	"does/fill": {Text: "give the role {0t} to the winners, in place of its current holders"},
	"does/fill-until": {
		Text: "give the role {0t} to the winners until {1d}, in place of its current holders",
	},
	"does/mandate": {Text: "let {0} hold one election for {1t} ({2 seat seats}, method: {3})"},
	"propose/mandate": {
		Text: "Allow an election",
		Hint: "Lets one member hold an election for a role with powers, such as treasurer.",
	},
	"propose/fill":        {Text: "Fill a role", Hint: "Gives it to the winners of an election or a draw."},
	"form/election-seats": {Text: "Number of seats"},
	"form/election-type":  {Text: "Voting method"},
	"form/convener":       {Text: "Who starts the election"},
	"form/end-of-term":    {Text: "Last day of the term"},

	// Tasks, notifications and the log.
	"task/vote-again":          {Text: "vote again on {0}, which was amended"},
	"task/answer-amendment":    {Text: "answer {0 amendment amendments} to {1}"},
	"task/open-election":       {Text: "start the election for {0t}, now that nominations have closed"},
	"task/call-nominations":    {Text: "ask members to stand for {0t}"},
	"task/open-draw":           {Text: "start the draw for {0t}"},
	"task/term-ends":           {Text: "hold an election for {0t}, whose term ends on {1d}"},
	"task/term-ended":          {Text: "hold an election for {0t}, whose term ended on {1d}"},
	"news/amendment":           {Text: "{0} proposed an amendment to {1}"},
	"news/amended":             {Text: "{0} was amended, and everyone is asked to vote again"},
	"news/amendment-refused":   {Text: "{0} refused your amendment to {1}"},
	"news/proxy":               {Text: "{0} chose you as their proxy"},
	"news/poll-ended":          {Text: "the result of {0} is in"},
	"news/run-off":             {Text: "{0} ended in a tie, and a run-off has started"},
	"record/ballot":            {Text: "voted on {0}"},
	"record/reveals":           {Text: "revealed a random number for the lots of {0}"},
	"record/amends":            {Text: "accepted an amendment to {0}"},
	"record/refuses-amendment": {Text: "refused an amendment to {0}"},
	"record/grants-proxy":      {Text: "chose {0} as their proxy"},
	"record/revokes-proxy":     {Text: "revoked their proxy"},
}}
