package computerapi

import (
	"coop/node/service/computer"
	"coop/ui/api"
)

// HostingCommands lists the commands for the always-on node.
var HostingCommands = []api.CommandSpec{
	api.DeclareCommand[computer.AddHost]("add-host", "propose a computer as the always-on node"),
	api.DeclareCommand[computer.RemoveHost]("remove-host", "propose to remove the always-on node"),
}

// The endpoints for the always-on node.
var (
	HostRoute = api.DeclareQuery(getHost, api.Route[api.Nothing, HostResponse]{
		Path: "host", Guests: true,
		Does: "describe the always-on node",
	})

	ConnectHostRoute = api.DeclareCall(connectHost, api.Route[ConnectHostRequest, ConnectHostResponse]{
		Path: "connect-host", Acts: true,
		Does: "connect to a computer that is to become the always-on node",
	})
)
