"""Writes the operator's programs into the state directory, which needs no root on the workstation."""
import json
from shlex import quote

from .inventory import ETC, HEADER
from .system import read, run, unpack, write


def write_tools(inventory, state, archive, rocketmq):
    """Writes mqctl, mqadmin and the job of Prometheus for this cluster, and returns whether they have changed."""
    if not rocketmq.is_dir():
        unpack(archive, rocketmq)
    tls = state.work / 'operator-tls.properties'
    changed = [
        write(state.directory / 'bin/mqctl', f'''#!/bin/sh
{HEADER}. Runs mqctl as this cluster's operator.
unset MQCTL_ENDPOINTS MQCTL_CONTEXT
MQCTL_CONTEXTS={quote(str(state.work / 'contexts'))} exec {quote(str(inventory.home / 'bin/mqctl'))} "$@"
''', 0o755),
        write(state.directory / 'bin/mqadmin', f'''#!/bin/sh
{HEADER}. Runs mqadmin as this cluster's administrator.
export JAVA_HOME="${{JAVA_HOME:-/usr}}" ROCKETMQ_HOME={quote(str(rocketmq))} NAMESRV_ADDR={quote(inventory.namesrv_addr)}
export JAVA_OPT={quote(f'-Dtls.enable=true -Dtls.config.file={tls}')}
JAVA_OPT="$JAVA_OPT -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
exec sh "$ROCKETMQ_HOME/bin/mqadmin" "$@"
''', 0o755),
        write(tls, read(state.operator / 'tls.properties').replace(f'{ETC}/', f'{state.secured}/')),
        write(rocketmq / 'conf/tools.yml', read(state.operator / 'tools.yml'), 0o600),
        write(state.directory / 'prometheus/prometheus.yml', f'''\
{HEADER}. Run Prometheus with this file, or copy the job and its two files into your own configuration.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules.yml]
scrape_configs:
  - job_name: mqcontroller
    scheme: https
    tls_config: {{ca_file: ca.pem}}
    static_configs:
      - targets: {json.dumps(inventory.http_endpoints())}
'''),
        write(state.directory / 'prometheus/ca.pem', read(state.ca)),
        write(state.directory / 'prometheus/rules.yml', read(inventory.home / 'conf/prometheus/rules.yml')),
    ]
    run(state.directory / 'bin/mqctl', 'context', 'add', 'prod',
        '--endpoints=' + ','.join(service.endpoint for service in inventory.controllers),
        *(f'--{name}={state.operator}/{name}.pem' for name in ('ca', 'cert', 'key')))
    return any(changed)
