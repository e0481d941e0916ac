package words

// dealWording has the messages about deals.
var dealWording = wording{
	messages: Table{
		// Requests and their terms.
		"deal/none": {
			Text:   "no deal has the ID {0q}",
			Hint:   "`coop deal list` shows your deals",
			Status: NotFound,
		},
		"deal/unknown":      {Text: "there is no deal {0#}"},
		"deal/no-listing":   {Text: "the listing {0#} does not exist or was erased"},
		"deal/not-owner":    {Text: "the listing does not belong to {0}"},
		"deal/own-listing":  {Text: "you cannot make a deal on your own listing"},
		"deal/listing-over": {Text: "{0} is closed or has expired", Hint: "ask its owner to reopen it"},
		"deal/listed-for": {
			Text: "this listing was posted for {0}, and has no deals",
			Hint: "arrange it in the comments, and make or request a payment afterwards",
		},
		"listing/not-helped": {Text: "you can post only for a member without a device whom you help, and not for {0}"},
		"deal/no-price": {
			Text:   "{0} has no exact price in one of the co-op's currencies",
			Hint:   "give the total with --amount, or --amount 0 if it is free",
			Status: Usage,
		},
		"deal/price-changed": {
			Text: "the price has changed since you checked the request",
			Hint: "check the new total, then send it again",
		},
		"deal/too-dear": {
			Text:   "{0} items at {1} each cost more than one payment can be",
			Hint:   "request fewer items",
			Status: Usage,
		},
		"deal/count": {Text: "the quantity must be between {1} and {2}, not {0}", Status: Usage},
		"deal/title": {Text: "a deal needs a title of up to {0} characters"},
		"deal/version": {
			Text: "the listing has more than {0} conflicting edits",
			Hint: "ask its owner to edit it once more",
		},
		"deal/moment": {
			Text:   "{0q} is not a date or a time",
			Hint:   "enter for example 2027-01-31 or 2027-01-31 14:00",
			Status: Usage,
		},
		"deal/period":      {Text: "the end must be after the start", Status: Usage},
		"deal/period-over": {Text: "that period is already over", Hint: "choose a later date", Status: Usage},
		"deal/many-open": {
			Text: "you have reached the limit of {0} unfinished deals",
			Hint: "complete or cancel some of them first",
		},
		"deal/short":          {Text: "{0} has only {1} available, but this deal needs {2}"},
		"deal/not-covered":    {Text: "{0} can't pay for this deal at the moment"},
		"deal/erased-listing": {Text: "Erased listing"},
		"deal/guest-short": {
			Text: "{0} has only {1} available, but this deal needs {2}",
			Hint: "guests have no credit, and becoming a member would give {0} the members' credit limit",
		},
		"deal/clash": {
			Text: "{0} and {1} both asked for the last of {2q} while their computers were not in sync. It went " +
				"to {0}, so {1} joined the queue and was not charged",
		},
		"differs/listing": {
			Text: "the listing was erased or has not synced yet, so its terms cannot be checked",
		},
		"differs/title": {Text: "the listing's title is now {0q}"},
		"differs/payer": {Text: "in this deal {0} pays {1}, which is the opposite of what the listing says"},
		"differs/loan":  {Text: "the listing is for a loan, but this request is to keep the item"},
		"differs/free":  {Text: "the listing is a gift or a swap, but this request names an amount"},
		"differs/price": {Text: "the amount differs from the listing's price, which comes to {0}"},

		// Later steps.
		"deal/not-party":    {Text: "only {0} and {1} can act on this deal"},
		"deal/other-party":  {Text: "only {0} can take this step"},
		"deal/not-accepted": {Text: "{0} has not accepted this deal yet"},
		"deal/status":       {Text: "this step is no longer possible, because the deal's status is now {0t}"},
		"deal/decline-instead": {
			Text: "only the person who made a request can cancel it",
			Hint: "decline it instead",
		},
		"deal/free": {Text: "this deal was agreed as free, so it cannot have an amount"},
		"deal/day":  {Text: "the date of the work must be between 1970 and today", Status: Usage},
		"deal/amount-changed": {
			Text: "{0} is asking for {1}, not {2}",
			Hint: "check the new amount, then confirm again",
		},
		"deal/no-loan": {Text: "this deal is not a loan"},
		"deal/fee-unpaid": {
			Text: "{0} has not paid the fee of {1} yet",
			Hint: "ask them to confirm that they received the item, or cancel the loan to waive the fee",
		},
		"deal/not-disputed":    {Text: "only a disputed deal can be settled, and this one's status is {0t}"},
		"deal/settle-too-much": {Text: "{0} is more than the {1} that is reserved for this deal"},
		"deal/no-offer": {
			Text:   "the other person has not proposed an amount yet",
			Hint:   "propose an amount between zero and {0}",
			Status: Usage,
		},
		"deal/other-unit": {Text: "the deal is not in the currency {0q}"},
		"deal/payment":    {Text: "deal: {0}"},

		// Stock and bookings.
		"stock/mode": {
			Text:   "{0q} is not a way to give out stock",
			Hint:   "choose manual, first-come, bookable or unlimited",
			Status: Usage,
		},
		"stock/no-price": {
			Text: "requests can be accepted automatically only for an offer that is free or has an exact price",
			Hint: "edit the listing's price first",
		},
		"stock/short": {Text: "there is not enough stock: {0} requested, {1} available"},
		"stock/queue-full": {
			Text: "this is out of stock, and {0} requests are already waiting",
			Hint: "try again later",
		},
		"booking/no-dates": {
			Text:   "a booking needs a start and an end",
			Hint:   "give them with --from and --until",
			Status: Usage,
		},
		"booking/taken": {
			Text: "{0} has already booked this for {1-2}",
			Hint: "choose a time that is free in the calendar",
		},
		"booking/many": {
			Text: "this listing already has {0} later bookings",
			Hint: "cancel some of them, or post a second listing",
		},
		"booking/month": {Text: "{0q} is not a month", Hint: "enter a month such as 2027-01", Status: Usage},

		// Reviews and saved searches.
		"review/too-early":   {Text: "a deal can be reviewed only after it is completed"},
		"review/no-choice":   {Text: "choose whether you recommend the other person", Status: Usage},
		"review/twice":       {Text: "you have already reviewed this deal"},
		"review/long":        {Text: "the review has {0} characters, and the limit is {1}", Status: Usage},
		"saved-search/empty": {Text: "a saved search needs at least one word", Status: Usage},
		"saved-search/long":  {Text: "a saved search can have up to {0} characters", Status: Usage},
		"saved-search/kind":  {Text: "{0q} is not a type of listing", Hint: "choose offer or need", Status: Usage},
		"saved-search/many":  {Text: "you have reached the limit of {0} saved searches", Hint: "delete one first"},
		"saved-search/none":  {Text: "you have no saved search for {0q}", Status: NotFound},

		// The history of a deal.
		"step/help":           {Text: "{0} offered to help"},
		"step/requested":      {Text: "{0} sent a request"},
		"step/accepted":       {Text: "{0} accepted"},
		"step/declined":       {Text: "{0} declined"},
		"step/cancelled":      {Text: "{0} cancelled"},
		"step/cancel-asked":   {Text: "{0} asked to cancel"},
		"step/delivered":      {Text: "{0} marked it as done, for {1}"},
		"step/delivered-free": {Text: "{0} marked it as done"},
		"step/received":       {Text: "{0} confirmed receipt"},
		"step/paid":           {Text: "{0} confirmed and paid {1}"},
		"step/returned":       {Text: "{0} got the item back"},
		"step/disputed":       {Text: "{0} reported a problem"},
		"step/offered":        {Text: "{0} proposed to settle for {1}"},
		"step/offered-unpaid": {Text: "{0} proposed to settle without payment"},
		"step/settled":        {Text: "{0} agreed to settle for {1}"},
		"step/settled-unpaid": {Text: "{0} agreed to settle without payment"},
		"step/queued":         {Text: "added to the queue, because there was not enough stock"},
		"step/in-stock":       {Text: "accepted automatically from stock"},
		"step/no-funds":       {Text: "declined automatically, because the payment from {0} could not be reserved"},
		"step/terms-changed":  {Text: "declined automatically, because the price or the terms changed"},
		"step/left-declined":  {Text: "declined automatically, because one of the two is no longer in the co-op"},
		"step/left-disputed":  {Text: "put on hold, because one of the two is no longer in the co-op"},
		"step/decided":        {Text: "the members decided to settle it for {0}"},
		"step/decided-unpaid": {Text: "the members decided to settle it without payment"},

		// Tasks and notifications.
		"task/deal-help":    {Text: "{0} can help with {1}"},
		"task/deal-request": {Text: "{0} would like {1}"},
		"task/deal-confirm": {Text: "confirm that you received {1} from {0}"},
		"task/deal-pay":     {Text: "confirm {1} and pay {0} {2}"},
		"task/deal-deliver": {Text: "mark {1} for {0} as done when you have finished"},
		"task/deal-cancel":  {Text: "{0} asked you to cancel {1}"},
		"task/deal-dispute": {Text: "settle the dispute with {0} about {1}"},
		"task/deal-offer":   {Text: "{0} proposes to settle {1} for {2}"},
		"task/deal-overdue": {Text: "your deal with {0} for {1} is overdue"},
		"task/loan-out":     {Text: "{0} should have returned {1} by now"},
		"task/loan-return":  {Text: "it is time to return {1} to {0}"},
		"task/mediate": {
			Text: "help {0} and {1} settle their dispute about {2}",
			Hint: "talk to both. If they can't agree: coop proposal open --title Dispute --effect settle:{2#},AMOUNT",
		},
		"news/deal-disputed": {Text: "{0} reported a problem with {1}, so it is on hold. Asked to help settle it: {2}"},
		"news/mediate":       {Text: "{0} has a dispute with {2} about {1}, and you are asked to help settle it"},
		"task/close-need":    {Text: "close {0} if you no longer need help"},
		"task/review":        {Text: "review your deal with {0} for {1}"},
		"news/deal":          {Text: "{0}: {1}"},
		"news/deal-failed":   {Text: "a step by {0} in the deal for {1} was undone after syncing: {2}"},
		"news/review":        {Text: "{0} reviewed your deal for {1}"},
		"news/search":        {Text: "{0} posted {1}, which matches your search for {2q}"},

		// Records.
		"record/deal-request": {Text: "proposed a deal to {0} for {1q}"},
		"record/deal-accept":  {Text: "accepted the deal for {0}"},
		"record/deal-decline": {Text: "declined the deal for {0}"},
		"record/deal-cancel":  {Text: "cancelled or asked to cancel the deal for {0}"},
		"record/deal-deliver": {Text: "marked {0} as done"},
		"record/deal-receive": {Text: "confirmed receipt of {0}"},
		"record/deal-return":  {Text: "got {0} back"},
		"record/deal-dispute": {Text: "disputed the deal for {0}"},
		"record/deal-settle":  {Text: "named an amount to settle the deal for {0}"},
		"record/deal-review":  {Text: "reviewed the deal for {0}"},
		"record/stock":        {Text: "set the stock of {0}"},

		// The effect that settles a dispute.
		"does/settle":          {Text: "settle the dispute about {0} (deal {0#}) with a payment of {1}"},
		"does/settle-unpaid":   {Text: "settle the dispute about {0} (deal {0#}) without payment"},
		"propose/settle":       {Text: "Settle a dispute", Hint: "Decides how much is paid for a disputed deal."},
		"form/dispute":         {Text: "Disputed deal"},
		"form/no-dispute":      {Text: "No deal is disputed."},
		"form/dispute-parties": {Text: "{0} would pay {1}"},
		"form/settlement": {
			Text: "Amount to pay",
			Hint: "At most what is reserved for the deal. The rest is released.",
		},
	},
	pageHints: map[string]string{
		"deal/none":        "choose a deal from the list",
		"task/mediate":     "talk to both, and ask the members to decide if they can't agree",
		"deal/no-price":    "enter the total, or 0 if it is free",
		"booking/no-dates": "enter the dates",
	},
}
