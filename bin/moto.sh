#!/usr/bin/env bash
# Moto's imitation of S3 and EC2 for the tests, one request at a time. By itself it looks first and writes later without a lock, so that two
# who ask at once both get the same name, or both pass If-None-Match.
# usage: bin/moto.sh PORT     on the loopback address; SKEP_MOTO names a moto_server that is not on the PATH
set -euo pipefail
port=${1:?usage: bin/moto.sh PORT}
program=$(command -v "${SKEP_MOTO:-moto_server}") || {
    echo "This needs moto_server. Run: apt-get install -y python3-moto python3-flask-cors" \
        "  (or, where there is no such package: pip install 'moto[server]')" >&2
    exit 1
}
# The Python that has Moto stands beside it.
PATH=$(dirname "$(readlink -f "$program")"):$PATH
exec python3 - -H 127.0.0.1 -p "$port" <<'END'
import functools
import gc
import threading

# Moto's catalogs are millions of objects, which the collector would otherwise scan again and again.
gc.set_threshold(200_000)

from moto.core import responses
from moto.server import DomainDispatcherApplication, main

turn = threading.Lock()
answer = DomainDispatcherApplication.__call__


def in_turn(*request):
    with turn:
        return answer(*request)


DomainDispatcherApplication.__call__ = in_turn
# Moto works these out anew for every request.
DomainDispatcherApplication.get_backend_for_host = functools.cache(DomainDispatcherApplication.get_backend_for_host)
if hasattr(responses, "method_names_from_class"):
    responses.method_names_from_class = functools.cache(responses.method_names_from_class)
main()
END
