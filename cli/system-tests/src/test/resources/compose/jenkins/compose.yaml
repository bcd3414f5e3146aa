services:
  jenkins:
    image: jenkins/jenkins:lts
    user: root
    ports: [8080:8080, 50000:50000]
    volumes: [jenkins_home:/var/jenkins_home, /var/run/docker.sock:/var/run/docker.sock]
    environment: { JAVA_OPTS: "-Xmx2g -Djava.awt.headless=true" }
    deploy: { resources: { limits: { memory: 3G }, reservations: { cpus: "1", memory: 1G } }, placement: { constraints: ["node.role == manager"] } }
volumes: { jenkins_home: { name: jenkins_home } }
