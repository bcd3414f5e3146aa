FROM skep-https-base:1
COPY serve.sh /app/
COPY www /app/www
USER nobody
CMD ["sh", "/app/serve.sh"]
