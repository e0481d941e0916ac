package api

import (
	"coop/node/service/people"
	"coop/node/service/work"
)

// clientCommands lists the commands for clients and their jobs.
var clientCommands = []CommandSpec{
	declareCommand[work.SaveClient]("save-client", "add a client, or change its terms and billing details"),
	declareCommand[work.SetClientNotes]("set-client-notes", "replace the private notes about a client"),
	declareCommand[work.OfferService]("offer-service", "make a listing the co-op's own offer"),
	declareCommand[work.PlanJob]("plan-job", "add, change or end a job for a client"),
	declareCommand[work.ChangeVisit]("change-visit", "move, reassign or cancel one visit of a job"),
	declareCommand[work.DeclineVisit]("decline-visit", "say that the user cannot come to a visit"),
	declareCommand[work.RecordVisit]("record-visit", "record the hours of a visit"),
	declareCommand[people.ProposeProbation]("propose-probation", "propose the start or end of someone's probation"),
}

// The endpoints for clients and their jobs.
var (
	ClientsRoute = query(listClients, Route[ClientsRequest, ClientsResponse]{
		Path: "clients",
		Does: "list the clients",
	})
	ClientRoute = query(getClient, Route[IDRequest, ClientResponse]{
		Path: "client",
		Does: "get a client by its name or ID",
	})
	JobsRoute = query(listJobs, Route[JobsRequest, JobsResponse]{
		Path: "jobs",
		Does: "list the jobs for clients",
	})
	JobRoute = query(getJob, Route[IDRequest, JobResponse]{
		Path: "job",
		Does: "get a job with its next visits",
	})
	VisitRoute = query(getVisit, Route[VisitRequest, VisitResponse]{
		Path: "visit",
		Does: "get one visit of a job with its hours",
	})
	WeekRoute = query(getWeek, Route[WeekRequest, WeekResponse]{
		Path: "week", Guests: true,
		Does: "list a week's visits to clients",
	})
)
