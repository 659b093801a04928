"""Follows the recipe in docs/serving.md under a temporary root, with a real nginx on loopback.

Its shell blocks and the files that they install are used as they are, apart from paths, ports and the service's user.
What needs a whole machine is imitated: the packages, the user's account, certbot and systemd.
"""

import grp
import os
import pwd
import re
import shlex
import shutil
import socket
import subprocess
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from tests.support.certificates import make_certificate
from tests.support.deployments import IS_ROOT, NOBODY, ROOT, Restrictions
from tests.support.mail import PASSWORD, USER, Mailbox
from tests.support.ports import find_free_ports
from tests.support.project import wait_until
from tests.support.skipping import skip_unless_ci
from tests.support.waiting import WAIT_LIMIT_S

PAGE = (ROOT / "docs" / "serving.md").read_text(encoding="utf-8")
STEPS = re.findall(r"^```sh\n(.*?)^```$", PAGE, re.MULTILINE | re.DOTALL)
HOST = "news.example.org"
NGINX = Path("/usr/sbin/nginx")
SYSTEM_PATH = re.compile(r"(?<![\w/])/(?=etc/|opt/|srv/|usr/local/|var/backups/)")
DEBIAN_FOLDERS = ("etc/cron.daily", "etc/nginx/conf.d", "etc/systemd/system", "srv", "usr/local/bin", "var/backups")
INSTALLATION = re.compile(r"^(?:\S+ -m venv |/opt/aggregator/bin/pip ).*", re.MULTILINE)
IMITATED_COMMANDS = ("apt-get", "useradd", "certbot", "systemctl")
NGINX_MAIN_CONFIGURATION = """
daemon off;
pid nginx.pid;
events {}
http {
    access_log access.log;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    scgi_temp_path scgi;
    uwsgi_temp_path uwsgi;
    include conf.d/*.conf;
}
"""


class RecipeServer:
    """A machine on which the recipe is followed. The program must be installed in `opt/aggregator` under *root*.

    settings: further environment variables for the program, without their prefix.
    processes: stops the service and nginx when it is closed.
    """

    def __init__(self, root: Path, mailbox: Mailbox, settings: Mapping[str, str], processes: ExitStack) -> None:
        if not NGINX.exists():
            skip_unless_ci("nginx is missing; install it (nginx)")
        self.root = root
        self.certificate = root / "etc" / "letsencrypt" / "live" / HOST / "fullchain.pem"
        first_port = find_free_ports(3)
        self.http_port, self.https_port, self._service_port = range(first_port, first_port + 3)
        self.address = f"https://127.0.0.1:{self.https_port}"
        self._mail_port = mailbox.port
        self._processes = processes
        self._user = pwd.getpwuid(NOBODY if IS_ROOT else os.geteuid())
        self._environment = {f"AGGREGATOR_{name}": value for name, value in settings.items()}
        self._environment["AGGREGATOR_MAIL_CA_CERTS"] = str(mailbox.ca)
        self._environment["PATH"] = f"{root}/usr/local/bin:/usr/bin:/bin"
        self._environment["HOME"] = "/nonexistent"
        self._prepare_machine()

    def follow(self, step: str) -> str:
        """Run one shell block, start what it asks systemd for, and return its output."""
        output = self.run(INSTALLATION.sub("", step))
        if "systemctl enable --now aggregator\n" in step:
            self._start_service()
        if "systemctl reload nginx\n" in step:
            self._start_nginx()
        return output

    def run(self, script: str) -> str:
        """Run shell commands as the administrator, and return their output. All of them must succeed."""
        result = subprocess.run(
            ["bash", "-e", "-c", self._localise(script)],
            cwd=self.root / "checkout",
            env=self._environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=WAIT_LIMIT_S,
            umask=0o022,
            check=False,
        )
        assert result.returncode == 0, f"{script}\n{result.stdout}"
        return result.stdout

    def _localise(self, text: str) -> str:
        replacements = {
            f"https://{HOST}": self.address,
            "smtp.example.org:587": f"127.0.0.1:{self._mail_port}",
            "MAIL_USER='news@example.org'": f"MAIL_USER='{USER}'",
            "your mail password": PASSWORD,
            "-o aggregator": f"-o {self._user.pw_name}",
            "chown -R aggregator": f"chown -R {self._user.pw_name}",
            "listen 80": f"listen 127.0.0.1:{self.http_port}",
            "listen 443": f"listen 127.0.0.1:{self.https_port}",
            "listen [::]": "# listen [::]",
            "127.0.0.1:8900": f"127.0.0.1:{self._service_port}",
            "/usr/sbin/runuser -u aggregator --": f"/usr/sbin/runuser -u {self._user.pw_name} --" if IS_ROOT else "",
        }
        for shown, local in replacements.items():
            text = text.replace(shown, local)
        return SYSTEM_PATH.sub(f"{self.root}/", text)

    def _prepare_machine(self) -> None:
        for folder in DEBIAN_FOLDERS:
            (self.root / folder).mkdir(parents=True)
        for name in IMITATED_COMMANDS:
            (self.root / "usr" / "local" / "bin" / name).symlink_to("/bin/true")
        for folder in ("server", "systemd"):
            copy = shutil.copytree(ROOT / "deploy" / folder, self.root / "checkout" / "deploy" / folder)
            for file in copy.iterdir():
                file.write_text(self._localise(file.read_text(encoding="utf-8")), encoding="utf-8")
        private_key, certificate = make_certificate()
        self.certificate.parent.mkdir(parents=True)
        self.certificate.write_bytes(certificate)
        self.certificate.with_name("privkey.pem").write_bytes(private_key)

    def _start_service(self) -> None:
        unit = (self.root / "etc" / "systemd" / "system" / "aggregator.service").read_text(encoding="utf-8")
        options = dict(re.findall(r"^(\w+)=(.*)", unit, re.MULTILINE))
        variables = Path(options["EnvironmentFile"].removeprefix("-")).read_text(encoding="utf-8")
        environment = {**self._environment, **Restrictions.of_unit("aggregator.service").environment}
        environment.update(assignment.split("=", 1) for assignment in shlex.split(variables))
        command = [*shlex.split(options["ExecStart"]), "--port", str(self._service_port)]
        group = grp.getgrgid(self._user.pw_gid).gr_name
        user = {"user": self._user.pw_name, "group": group, "extra_groups": []} if IS_ROOT else {}
        self._start("service", command, self._service_port, cwd=options["WorkingDirectory"], env=environment, **user)

    def _start_nginx(self) -> None:
        folder = self.root / "etc" / "nginx"
        (folder / "nginx.conf").write_text(NGINX_MAIN_CONFIGURATION, encoding="utf-8")
        self._start("nginx", [str(NGINX), "-p", str(folder), "-c", "nginx.conf", "-e", "stderr"], self.https_port)

    def _start(self, name: str, command: list[str], port: int, **options: Any) -> None:
        """Start a process that logs to NAME.log, and wait until it listens on the port."""
        log_file = self.root / f"{name}.log"
        with log_file.open("w") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)
        self._processes.enter_context(process)
        self._processes.callback(process.terminate)

        def is_listening() -> bool:
            assert process.poll() is None, log_file.read_text()
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", port)) == 0

        wait_until(is_listening, poll_s=0.2)
