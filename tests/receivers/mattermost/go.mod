module closedloop/mattermost

go 1.27

require github.com/mattermost/mattermost/server/public v0.6.1
