version: '3.6'
services:
  gitlab:
    image: gitlab/gitlab-ee:17.6.1-ee.0
    hostname: gitlab.example.com
    environment:
      GITLAB_OMNIBUS_CONFIG: "from_file('/omnibus_config.rb')"
    ports: ['80:80', '443:443', '22:22']
    shm_size: '256m'
    volumes: ['data:/var/opt/gitlab', 'logs:/var/log/gitlab', 'config:/etc/gitlab']
    configs: [{ source: gitlab, target: /omnibus_config.rb }]
    secrets: [gitlab_root_password]
  runner: { image: "gitlab/gitlab-runner:alpine", deploy: { mode: replicated, replicas: 4 } }
configs: { gitlab: { file: ./gitlab.rb } }
secrets: { gitlab_root_password: { file: ./root_password.txt } }
volumes: { data: , logs: , config: }
