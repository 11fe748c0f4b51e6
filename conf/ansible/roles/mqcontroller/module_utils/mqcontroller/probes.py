"""Asks single servers directly, from the workstation."""
import base64
import json
import re
import socket
import ssl
import struct

from .inventory import Service
from .system import digest

GET_BROKER_CLUSTER_INFO = 106
TIMEOUT_SECONDS = 10


def presented_certificate(server: Service) -> str:
    """Returns the fingerprint of the certificate that a new connection gets. The caller compares it, so any certificate is accepted."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname = False
    tls.verify_mode = ssl.CERT_NONE
    with connect(server, tls) as connection:
        return digest(base64.b64encode(connection.getpeercert(binary_form=True)).decode())


def connect(server: Service, tls: ssl.SSLContext) -> ssl.SSLSocket:
    return tls.wrap_socket(socket.create_connection((server.host, server.port), timeout=TIMEOUT_SECONDS))


def cluster_info(server, ca):
    """Asks one name server for its brokers. "mqadmin clusterList" would also contact each of them, in a new JVM for each poll."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # All name servers share one certificate, which names no host.
    tls.check_hostname = False
    tls.load_verify_locations(ca)
    header = json.dumps({'code': GET_BROKER_CLUSTER_INFO, 'flag': 0, 'opaque': 1, 'language': 'PYTHON'}).encode()
    with connect(server, tls) as connection:
        connection.sendall(struct.pack('>II', 4 + len(header), len(header)) + header)
        with connection.makefile('rb') as response:
            length, header_length = struct.unpack('>II', response.read(8))
            return response.read(length - 4)[header_length:].decode()


def groups_with_master(info):
    """RocketMQ may write the broker ids without quotes, which is not JSON."""
    table = json.loads(re.sub(r'([{,])(-?\d+):', r'\1"\2":', info or '{}')).get('brokerAddrTable', {})
    return {name for name, group in table.items() if '0' in group['brokerAddrs']}
