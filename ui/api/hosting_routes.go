package api

import "coop/node/service/computer"

// hostingCommands lists the commands for the always-on node.
var hostingCommands = []CommandSpec{
	declareCommand[computer.AddHost]("add-host", "propose a computer as the always-on node"),
	declareCommand[computer.RemoveHost]("remove-host", "propose to remove the always-on node"),
}

// The endpoints for the always-on node.
var (
	HostRoute = query(getHost, Route[Nothing, HostResponse]{
		Path: "host", Guests: true,
		Does: "describe the always-on node",
	})

	ConnectHostRoute = call((*Server).connectHost, Route[ConnectHostRequest, ConnectHostResponse]{
		Path: "connect-host", Acts: true,
		Does: "connect to a computer that is to become the always-on node",
	})
)
