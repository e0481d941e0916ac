package computerapi

import (
	"coop/node/service/computer"
	"coop/node/service/tellers"
	"coop/ui/api"
)

var DeviceCommands = []api.CommandSpec{
	api.DeclareCommand[computer.RevokeDevice]("revoke-device", "revoke one of the user's computers"),
	api.DeclareCommand[computer.NameSpare]("name-spare",
		"register a spare recovery phrase in case the current one is stolen"),
	api.DeclareCommand[computer.PassSeat]("pass-seat", "move the user's teller seat to another of their computers"),
}

var (
	PeersRoute = api.DeclareQuery(listPeers, api.Route[api.Nothing, PeersResponse]{
		Path: "peers", Outside: true, Guests: true,
		Does: "list the connected peers and the computers that are behind",
	})
	LogRoute = api.DeclareQuery(listRecords, api.Route[LogRequest, LogResponse]{
		Path: "log",
		Does: "list records in order of arrival",
	})
	FollowRoute = api.DeclareStream(follow, api.Stream[FollowRequest, LogEntry]{
		Path: "log/follow",
		Does: "stream records as they arrive, and again when they are committed",
	})
	RecordRoute = api.DeclareQuery(getRecord, api.Route[api.IDRequest, RecordResponse]{
		Path: "record", Guests: true, Screen: screenRecord,
		Does: "get one record, decoded and raw, and who holds it",
	})
	TroubleRoute = api.DeclareQuery(getTrouble, api.Route[api.IDRequest, Trouble]{
		Path: "trouble", Guests: true, Screen: screenTrouble,
		Does: "get one problem report with its signed evidence",
	})
	TroublesRoute = api.DeclareQuery(listTroubles, api.Route[api.Nothing, TroublesResponse]{
		Path: "troubles", Guests: true, Screen: screenTroubles,
		Does: "list reports of conflicts and misbehaviour",
	})
)

var DevicesRoute = api.DeclareQuery(listDevices, api.Route[api.Nothing, DevicesResponse]{
	Path: "devices", Guests: true,
	Does: "list the user's computers",
})

var TellersRoute = api.DeclareQuery(listTellers, api.Route[api.Nothing, TellersResponse]{
	Path: "tellers", Guests: true,
	Does: "list the tellers, which confirm payments and votes",
})

var WordsRoute = api.DeclareCall(recoveryPhrase, api.Route[api.Nothing, WordsResponse]{
	Path: "words",
	Does: "get the recovery phrase, if it is on this computer",
})

var (
	DoctorRoute = api.DeclareCall(doctor, api.Route[api.Nothing, DoctorResponse]{
		Path: "doctor", Acts: true,
		Does: "run the health checks",
	})

	DoctorProgressRoute = api.DeclareCall(doctorProgress, api.Route[api.Nothing, DoctorProgressResponse]{
		Path: "doctor-progress",
		Does: "get the progress of the health checks",
	})
	SyncRoute = api.DeclareCall(sync, api.Route[SyncRequest, SyncResponse]{
		Path: "sync", Acts: true,
		Does: "ask peers for changes now",
	})
	RelayRoute = api.DeclareCall(relay, api.Route[RelayRequest, api.Nothing]{
		Path: "relay", Acts: true, Guarded: true,
		Does: "turn relaying for members behind routers on or off",
	})
	FolderRoute = api.DeclareCall(folder, api.Route[api.Nothing, api.FolderResponse]{
		Path: "folder",
		Does: "get the shared folder through which this computer syncs",
	})
	SetFolderRoute = api.DeclareCall(setFolder, api.Route[SetFolderRequest, api.Nothing]{
		Path: "set-folder", Acts: true, Guarded: true,
		Does: "choose the shared folder through which this computer syncs",
	})

	HaveRoute = api.DeclareCall(syncState, api.Route[api.Nothing, HaveResponse]{
		Path: "have",
		Does: "get this computer's sync note, for the writer of a sync file",
	})
	// Without a passphrase only the co-op's devices can open the file, so a scheduled job may write one while the keys
	// are locked, as it may a backup.
	BundleRoute = api.DeclareDownload(writeBundle, api.Download[BundleRequest]{
		Path: "bundle",
		Guarded: func(q BundleRequest) bool {
			return q.Passphrase != ""
		},
		Does: "write records to an encrypted sync file",
	})
	ReadBundleRoute = api.DeclareUpload(readBundle, api.Upload[ReadBundleRequest, ReadBundleResponse]{
		Path: "read-bundle",
		Does: "read a sync file",
	})

	ReplaceTellersRoute = api.DeclareCall(replaceTellers, api.Route[tellers.ReplaceTellers, ForcedChangeResponse]{
		Path: "replace-tellers", Acts: true,
		Does: "start a forced change of lost tellers",
	})
	SignForcedChangeRoute = api.DeclareCall(signForcedChange, api.Route[tellers.SignForcedChange, ForcedChangeResponse]{
		Path: "sign-reseat", Acts: true,
		Does: "inspect or sign a forced change of tellers",
	})

	KeysRoute = api.DeclareQuery(getKeys, api.Route[api.Nothing, KeysResponse]{
		Path: "keys", Outside: true, Guests: true,
		Does: "get how the keys are protected",
	})
	ProtectRoute = api.DeclareCall(protect, api.Route[ProtectRequest, api.Nothing]{
		Path: "protect", Acts: true,
		Does: "change how the keys are protected",
	})
	LockRoute = api.DeclareCall(lock, api.Route[api.Nothing, api.Nothing]{
		Path: "lock", Acts: true,
		Does: "refuse commands until the passphrase is entered",
	})
	UnlockRoute = api.DeclareCall(unlock, api.Route[UnlockRequest, api.Nothing]{
		Path: "unlock", Acts: true,
		Does: "unlock the keys with the passphrase",
	})

	ForgetWordsRoute = api.DeclareCall(forgetPhrase, api.Route[ForgetWordsRequest, api.Nothing]{
		Path: "forget-words", Acts: true, Guarded: true,
		Does: "delete the recovery phrase from this computer",
	})
	TrustHomeRoute = api.DeclareCall(trustHome, api.Route[api.Nothing, api.Nothing]{
		Path: "trust-home", Acts: true, Guarded: true,
		Does: "confirm that this is the only copy of the data directory",
	})
	ClockOKRoute = api.DeclareCall(confirmClock, api.Route[api.Nothing, api.Nothing]{
		Path: "clock-ok", Acts: true, Guarded: true,
		Does: "confirm that this computer's clock is right",
	})
	AllowRoute = api.DeclareCall(allow, api.Route[AllowRequest, api.Nothing]{
		Path: "allow", Acts: true, Guarded: true,
		Does: "accept a person's rate-limited records now",
	})
	BackupRoute = api.DeclareCall(writeBackup, api.Route[BackupRequest, BackupResponse]{
		Path: "backup", Acts: true,
		Does: "write a backup that only the recovery phrase opens",
	})
	RemoveRoute = api.DeclareCall(remove, api.Route[RemoveRequest, api.Nothing]{
		Path: "remove", Acts: true, Guarded: true,
		Does: "stop the node and delete the co-op and the keys from this computer",
	})
)
