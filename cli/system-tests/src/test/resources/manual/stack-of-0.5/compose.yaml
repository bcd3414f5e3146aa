services:
  web:
    image: shop:1
    restart: always
