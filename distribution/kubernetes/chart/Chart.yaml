apiVersion: v2
name: orca
description: Runs an Orca load test in the cluster, with a leader, drones and Redis
type: application
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
