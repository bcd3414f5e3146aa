cluster.name: docker-cluster
