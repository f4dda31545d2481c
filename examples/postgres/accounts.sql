create table accounts (id text primary key, balance int not null);
insert into accounts values ('main', 100);
