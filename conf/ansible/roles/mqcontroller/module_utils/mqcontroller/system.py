"""Reads and writes files, runs programs, and waits."""
import base64
import contextlib
import hashlib
import json
import os
import re
import shutil
import subprocess
import tarfile
import time
import zipfile
from pathlib import Path


class Failure(Exception):
    """Ends the run. Each argument is a line for the operator."""


def respond(module, step):
    # A file gets the mode that its step names, whatever the login's umask.
    os.umask(0o022)
    try:
        result = step(**module.params)
    except Failure as failure:
        module.fail_json(msg='\n'.join(failure.args))
    except OSError as error:
        module.fail_json(msg=str(error))
    for warning in result.pop('warnings', []):
        module.warn(warning)
    module.exit_json(**result)


def encode(value):
    return base64.b64encode(json.dumps(value, sort_keys=True).encode()).decode()


def decode(word):
    return json.loads(base64.b64decode(word).decode())


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


def read(path):
    """Returns an empty text for a missing file."""
    try:
        return Path(path).read_bytes().decode(errors='replace')
    except (FileNotFoundError, NotADirectoryError, ProcessLookupError):
        return ''


def write(path, text, mode=0o644):
    """Replaces a file atomically, and returns whether its content has changed."""
    path = Path(path)
    changed = read(path) != text
    path.parent.mkdir(parents=True, exist_ok=True)
    draft = path.with_name(f'.{path.name}.new')
    remove(draft)
    with open(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), 'wb') as file:
        file.write(text.encode())
        file.flush()
        os.fsync(file.fileno())
    draft.replace(path)
    return changed


def remove(path):
    if os.path.lexists(path):
        os.remove(path)


def parse_settings(text):
    return dict(re.findall(r'(?m)^[ \t]*([\w.]+)[ \t]*=[ \t]*(.*?)[ \t\r]*$', text))


def spell(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def format_value(value):
    return spell(value).replace('\\', '\\\\')


def format_settings(settings):
    return ''.join(f'{key}={format_value(value)}\n' for key, value in sorted(settings.items()))


def fingerprints(path):
    """Identifies the certificates of a PEM file."""
    return [digest(''.join(body.split())) for body in re.findall('BEGIN CERTIFICATE-----([^-]+)', read(path))]


def read_packed(archive: str, name: str) -> str:
    """Reads a file below the one directory of an archive."""
    try:
        if tarfile.is_tarfile(archive):
            with tarfile.open(archive) as tar:
                return tar.extractfile(next(entry for entry in tar if entry.name.endswith(f'/{name}'))).read().decode()
        with zipfile.ZipFile(archive) as zipped:
            return zipped.read(next(entry for entry in zipped.namelist() if entry.endswith(f'/{name}'))).decode()
    except (tarfile.TarError, zipfile.BadZipFile, EOFError, StopIteration) as error:
        raise Failure(f'{archive} is not a tar or zip archive of a release with {name}. Replace it.') from error


def unpack(archive, target):
    """Unpacks the one directory of an archive, for the workstation's mqadmin. The target appears only when it is complete."""
    draft = Path(f'{target}.new')
    shutil.rmtree(draft, ignore_errors=True)
    draft.mkdir(parents=True)
    try:
        if tarfile.is_tarfile(archive):
            with tarfile.open(archive) as tar:
                tar.extraction_filter = getattr(tarfile, 'tar_filter', None)
                tar.extractall(draft)
        else:
            with zipfile.ZipFile(archive) as zipped:
                zipped.extractall(draft)
        top, = (path for path in draft.iterdir() if (path / 'bin').is_dir())
    except (tarfile.TarError, zipfile.BadZipFile, EOFError, ValueError) as error:
        raise Failure(f'{archive} is not a tar or zip archive with one release in one directory ({error}). Replace it.') from error
    top.rename(target)
    shutil.rmtree(draft)


def attempt(*command, owner=None):
    """Runs a program, at most as long as the process "owner" lives. Ansible's workers can outlive an interrupted run."""
    with subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding='utf-8', errors='replace') as process:
        try:
            while True:
                if owner:
                    os.kill(int(owner), 0)
                with contextlib.suppress(subprocess.TimeoutExpired):
                    output, errors = process.communicate(timeout=1)
                    return subprocess.CompletedProcess(process.args, process.returncode, output, errors)
        finally:
            process.kill()


def run(*command):
    result = attempt(*command)
    if result.returncode != 0:
        raise Failure(f'"{" ".join(result.args)}" exited with {result.returncode}:', *(result.stdout + result.stderr).splitlines()[-20:])
    return result.stdout


def wait(obstacles, seconds, interval=2, advice='Fix the cause or raise mqcontroller_wait_minutes'):
    """Polls a function until it yields no obstacle."""
    deadline = time.monotonic() + seconds
    while True:
        remaining = list(obstacles())
        if not remaining:
            return
        if time.monotonic() > deadline:
            raise Failure(*remaining, f'Gave up after {seconds:.0f} s. {advice}, and repeat the run.')
        time.sleep(interval)
