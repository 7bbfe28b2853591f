# The proxy's ports and networks. docker-compose.yml extends `proxy-public` if YEPIAO_HOST is set, and `proxy` otherwise.
services:
  proxy:
    ports: ["127.0.0.1:${YEPIAO_PORT:-8080}:8080"]
  proxy-public:
    ports: ["80:80", "443:443"]
    networks: [default, visitors]
