services:
  smtp:
    image: mailhog/mailhog:v1.0.1
    env_file: mail.env
  mail:
    extends: smtp
    ports: ["8025:8025"]
